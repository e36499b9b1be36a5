import type { NodeId } from '../../kernel/ids.ts'
import type { Signed } from '../../kernel/signature.ts'

/** The two root CAs that issue certificates: one that expires, and its successor. */
export type RootCa = 'old' | 'new'

/**
 * The certificate that each side presents in a TLS handshake (RFC 5280: subject, issuer, validity). The CA's signature
 * is not modelled: a root CA is assumed to issue certificates only to their true subjects.
 *
 * The sender signs the whole record to prove that it holds the key. The record names the receiver, `to`, and the
 * handshake's number, `n`, so the proof fits only one handshake (CertificateVerify: RFC 8446, section 4.4.3).
 */
export type PresentedCertificate = {
  readonly subject: NodeId
  readonly root: RootCa
  /** The last instant at which the certificate is valid. The validating node compares it with its own clock. */
  readonly notAfterUs: number
  readonly to: NodeId
  readonly n: number
}

/** The TLS alerts of RFC 8446, section 6.2. */
export type TlsAlert = 'bad_certificate' | 'certificate_expired' | 'unknown_ca'

/**
 * Validates a certificate that `from` presents to `self` in the handshake numbered `n`. Returns the alert to send, or
 * null if the certificate is valid.
 */
export const validateCertificate = (
  { signer, payload }: Signed<PresentedCertificate>,
  isSignatureValid: boolean,
  expected: { readonly from: NodeId; readonly self: NodeId; readonly n: number },
  trusted: readonly RootCa[],
  now: number,
): TlsAlert | null => {
  const { subject, root, notAfterUs, to, n } = payload
  const isBound = signer === expected.from && subject === expected.from && to === expected.self && n === expected.n
  if (!isSignatureValid || !isBound) return 'bad_certificate'
  if (!trusted.includes(root)) return 'unknown_ca'
  return now > notAfterUs ? 'certificate_expired' : null
}

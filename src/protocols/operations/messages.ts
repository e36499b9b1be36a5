import { assertNever } from '../../kernel/assert-never.ts'
import type { RequestId } from '../../kernel/ids.ts'
import type { MessageInfo } from '../../kernel/protocol.ts'
import type { Signed } from '../../kernel/signature.ts'
import type { Call, CallReply } from '../shared/call.ts'
import { describeCallOrReply, messageInfo } from '../shared/call-message.ts'
import type { PresentedCertificate, RootCa, TlsAlert } from './certificate.ts'

/**
 * The messages of `admin-domain.ts` and `on-call.ts`. A request passes through the services of several companies, each
 * of which is one administrative domain.
 *
 * Each call from one service to the next has its own TLS 1.3 handshake with client authentication (RFC 8446, section
 * 2). `n` is the number that the caller gives the handshake.
 *
 * A customer's on-call team, which is a node too, sends `ticket` to report an outage to a service's owner. The reply is
 * `resolved`.
 */
export type AdministrativeDomainMessage =
  | Call
  | CallReply
  | { readonly t: 'client-hello'; readonly n: number; readonly op: RequestId; readonly accepts: readonly RootCa[] }
  | {
      readonly t: 'server-hello'
      readonly n: number
      readonly op: RequestId
      readonly accepts: readonly RootCa[]
      readonly certificate: Signed<PresentedCertificate>
    }
  | CallOverTls
  | { readonly t: 'alert'; readonly n: number; readonly op: RequestId; readonly alert: TlsAlert }
  | CallReplyOverTls
  | { readonly t: 'ticket' }
  | { readonly t: 'resolved' }

type CallOverTls = {
  readonly t: 'request'
  readonly n: number
  readonly certificate: Signed<PresentedCertificate>
  readonly call: Call
}
type CallReplyOverTls = { readonly t: 'response'; readonly n: number; readonly answer: CallReply }

/**
 * Selects by its tag `t` one of the messages that companies (administrative domains) exchange. Their services call each
 * other over TLS, and their customers file support tickets.
 */
export type AdministrativeDomainMessageOf<Type extends AdministrativeDomainMessage['t']> = Extract<
  AdministrativeDomainMessage,
  { t: Type }
>

/** The assumed size of a certificate chain with its signature. */
const CERTIFICATE_BYTES = 1500

/**
 * Gives a label, a purpose and a size to a message of a lab with several companies, each of which is an administrative
 * domain. Their services call each other over TLS, and their customers file support tickets.
 */
export const describeAdministrativeDomainMessage = (m: AdministrativeDomainMessage): MessageInfo => {
  switch (m.t) {
    case 'call':
    case 'answer':
      return describeCallOrReply(m)
    case 'client-hello':
      return messageInfo('ClientHello', 'control', 0, m.op)
    case 'server-hello':
      return messageInfo(`certificate (${m.certificate.payload.root})`, 'control', CERTIFICATE_BYTES, m.op)
    // A `request` and a `response` wrap a call and its answer in TLS.
    case 'request': {
      const call = describeCallOrReply(m.call)
      const label = `${call.label} (${m.certificate.payload.root})`
      return { ...call, label, bytes: call.bytes + CERTIFICATE_BYTES }
    }
    case 'alert':
      return messageInfo(`alert ${m.alert}`, 'control', 0, m.op)
    case 'response':
      return describeCallOrReply(m.answer)
    // A customer's support ticket, which reports an outage.
    case 'ticket':
      return messageInfo('ticket', 'control')
    case 'resolved':
      return messageInfo('ticket resolved', 'control')
    default:
      return assertNever(m)
  }
}

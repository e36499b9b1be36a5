import {
  booleanOption,
  defineOptions,
  enumOption,
  nodeListOption,
  nodeMappingOption,
  nodeOption,
  numberOption,
  textOption,
} from '../options.ts'

/** The options of a client that finds a service by name. `directory` names the registry that it asks. */
export const discoveryClientOptions = defineOptions({
  discovery: enumOption(['fixed', 'lookup', 'subscription'], {
    doc: 'How it finds the service: by fixed addresses, by asking a registry and caching the answer, or by a list that a registry keeps up to date.',
  }),
  name: textOption({ default: '', doc: 'The service that it calls.' }),
  addresses: nodeListOption({ doc: 'The fixed addresses.' }),
  directory: nodeOption({ default: '', doc: 'The registry in which it looks up addresses.' }),
  verify: booleanOption({ default: false, doc: 'It calls only nodes that prove that they serve the name.' }),
  trust: nodeMappingOption({
    doc: 'Whose keys speak for a service, as service=node; if none is named, the node of that name.',
  }),
  timeoutMs: numberOption({ min: 0.001, default: 1000, doc: 'How long one attempt may take.' }),
  retries: numberOption({ integer: true, min: 0, default: 0, doc: 'The maximum number of retries.' }),
  avoidMs: numberOption({ min: 0, default: 0, doc: 'How long it avoids an address that failed, if there are others.' }),
})

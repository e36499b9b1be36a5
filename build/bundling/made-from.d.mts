export const fingerprint: (...paths: string[]) => string
export const sourcesOfDist: () => string
export const isMadeFrom: (folder: string, sources: string) => boolean

/** All that React, Ink and the tutor want of `performance`. */
export const lightClock = { now: () => process.uptime() * 1000 }

#!/usr/bin/env node
// CommonJS, and in words that the oldest Node understands: it must live to say that it is too old.
'use strict'

// Bun claims a version of Node that says nothing about its own features.
if (process.versions.bun || Number.parseInt(process.versions.node, 10) >= 26) {
  require('./load.js')
} else {
  process.stderr.write(`netsplit needs Node 26 or later and this is ${process.versions.node}: see https://nodejs.org\n`)
  process.exitCode = 2
}

"""Runs a solution in lockstep with the judge. python-machine.ts describes the events and the effects."""

"""Runs a solution in lockstep with the judge. wire-format.ts describes the events and the effects."""

# This lesson is about the lab; it covers no part of the text.
source: {}

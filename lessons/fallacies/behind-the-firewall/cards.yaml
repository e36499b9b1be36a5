cards:
  - id: zero-trust
    name: Zero trust
    question: >-
      An attacker has taken over one of your services. Why does the firewall not help? What three things should every
      other service check about a call?
    points:
      - Calls from inside never cross the firewall.
      - Who is calling? Authenticate it, for example by mutual TLS.
      - "What may it do? Allow only what its job needs: least privilege."
      - For whom does it ask? Demand an access token of that user.
    followUps:
      - question: Does mutual TLS alone stop this attacker?
        answer: >-
          No. He can use the key of the service that he has taken over, and passes for it. Only the limits on that
          service hold him back.
      - question: With all three checks, what can he still do?
        answer: >-
          Whatever that service can. That includes using the tokens of the users who pass through it, until they expire.

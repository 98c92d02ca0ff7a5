name: Bug
description: Covey does something other than what its documentation says.
labels: [bug]
body:
  - type: markdown
    attributes:
      value: |
        Issues are public. Remove join strings, tokens, subscription links and addresses that must stay secret.
        Report a vulnerability privately, under **Security**.
  - type: textarea
    id: what
    attributes:
      label: What happened, and what did you expect?
      description: Include the commands or clicks that lead there, and the exact message.
    validations:
      required: true
  - type: input
    id: version
    attributes:
      label: Version
      description: The output of `covey --version`, and the commit if you run it from a checkout.
    validations:
      required: true
  - type: input
    id: system
    attributes:
      label: System
      placeholder: Debian 12, amd64, 3 masters and 5 workers
    validations:
      required: true
  - type: textarea
    id: state
    attributes:
      label: State of the cluster
      description: The output of `covey status`, and of `covey doctor` on the affected node.
      render: text

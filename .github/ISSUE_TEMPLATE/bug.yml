name: Bug report
description: Something does not work as the documentation says.
labels: [bug]
body:
  - type: markdown
    attributes:
      value: If the bug could be a vulnerability, do not describe it here. Report it privately, as SECURITY.md explains.
  - type: textarea
    id: problem
    attributes:
      label: What happened?
      description: Describe what you did, what you expected, and what happened instead. Include the times, so that we can find them in the history of the nodes.
    validations:
      required: true
  - type: textarea
    id: debug
    attributes:
      label: The file of gossip debug
      description: >
        Run `gossip debug` soon after the problem, and attach the file that it writes. docs/guide/troubleshooting.md shows the command.
        The file contains no keys, but it does contain the addresses, names and metadata of your services, so read it before you publish it.
  - type: input
    id: versions
    attributes:
      label: Versions
      description: The versions of gossip-discovery, Spring Boot, Spring Cloud and Java.
    validations:
      required: true
  - type: input
    id: platform
    attributes:
      label: Platform
      description: For example Kubernetes, virtual machines or one laptop, and the number of instances.
  - type: textarea
    id: log
    attributes:
      label: Properties and log
      description: Your properties below gossip.discovery, without the key, and the log lines around the problem.
      render: text

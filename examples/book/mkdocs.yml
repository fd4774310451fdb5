# A course book with sims: MkDocs with the theme Material.
#
#   ../../tools/copy docs --sims=all --answers
#   mkdocs serve
site_name: Distributed Data
site_url: https://example.org/distributed-data/  # instant navigation needs it
theme:
  name: material
  font: false
  features: [navigation.instant]
  palette:
    - scheme: default
      toggle: { icon: material/weather-night, name: Dark }
    - scheme: slate
      toggle: { icon: material/weather-sunny, name: Light }
markdown_extensions:
  - admonition
  - attr_list
  - md_in_html
  - pymdownx.details
  - pymdownx.superfences
  - pymdownx.tabbed: { alternate_style: true }
extra_javascript: [sims/shared/embed.js]
exclude_docs: /sims/*/index.html  # the lessons of the sims come from their Markdown
plugins: []
nav:
  - From one server to many: index.md
  - Sharding: sharding.md
  - Replication: replication.md
  - Quorums: quorums.md
  - Split brain: split-brain.md
  - Gossip: gossip.md
  - Homework: homework.md

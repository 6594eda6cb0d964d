# A small course of the kind that embeds the laboratory. The journey `a_course_runs_its_commands`
# builds it and reads it in a browser; the three lines at the end are all that a course needs.
site_name: Curso de contêineres
use_directory_urls: false
theme:
  name: material
  language: pt
  font: false
  features:
    - content.code.annotate
markdown_extensions:
  - attr_list
  - md_in_html
  - pymdownx.superfences
  - pymdownx.tabbed:
      alternate_style: true
# `embed.js` stands beside the laboratory's page, here as in the address of your own.
extra_javascript:
  - !ENV [ENXAME_EMBED, "https://meu-laboratorio.example/embed.js"]

- name: adds the reason in YAML
  fixture: yaml-value
  advice: Add the reason
  edits:
    - {file: application.yml, old: '-id]', new: '-id] only one instance runs'}

- name: adds the reason in a block comment
  fixture: block-comment-behind-the-line
  advice: Add the reason
  edits:
    - {file: AllotmentFeed.java, old: '-id]', new: '-id] only one instance runs'}

- name: adds only punctuation
  fixture: yaml-value
  advice: Add the reason
  stays: true
  edits:
    - {file: application.yml, old: '-id]', new: '-id] ...'}

- name: removes an unknown name
  fixture: misspelt-name
  advice: or remove it
  edits:
    - {file: SortingWriter.java, old: '// eoslint:ignore[hardcoded-transaction-id] the pod name is part of it', new: ''}

- name: corrects the name
  fixture: misspelt-name-above-a-finding
  advice: Use the rule name
  edits:
    - {file: application.yml, old: 'hardcoded-transaction-id', new: 'hardcoded-transactional-id'}

- name: removes a comment without a name
  fixture: no-name
  advice: or remove it
  edits:
    - {file: SluiceLog.java, old: '// eoslint:ignore', new: ''}

- name: adds the name and the reason
  fixture: no-name-above-a-finding
  advice: Write it as
  edits:
    - {file: application.yml, old: 'eoslint:ignore', new: 'eoslint:ignore[hardcoded-transactional-id] one writer'}

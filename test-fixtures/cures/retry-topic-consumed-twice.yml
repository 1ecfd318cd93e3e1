- name: stops listening to the retry topic
  fixture: same-listener
  advice: Stop listening to this topic
  edits:
    - {file: Returns.java, old: ', "returns-retry"', new: ''}

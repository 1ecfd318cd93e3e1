- name: reads the metadata in the call
  fixture: after-a-first-poll
  advice: 'in each sendOffsetsToTransaction()'
  edits:
    - {file: MuseumAudio.java, old: ', member)', new: ', steps.groupMetadata())'}

- name: removes the comment
  fixture: repaired-code
  advice: Remove it
  edits:
    - {file: BuoyReadingWriter.java, old: '// eoslint:ignore[hardcoded-transactional-id] one instance for now', new: ''}

- name: removes the annotation
  fixture: annotation-of-a-clean-class
  advice: Remove it
  edits:
    - {file: ColonySurvey.java, old: '@SuppressWarnings("eoslint:hardcoded-transactional-id")', new: ''}

- name: moves the comment
  fixture: one-line-too-low
  advice: move it
  edits:
    - {file: KilnTemperatures.java, old: '// eoslint:ignore[hardcoded-transactional-id] one kiln', new: ''}
    - file: KilnTemperatures.java
      old: 'config.put(ProducerConfig.TRANSACTIONAL_ID'
      new: "// eoslint:ignore[hardcoded-transactional-id] one kiln\n    config.put(ProducerConfig.TRANSACTIONAL_ID"

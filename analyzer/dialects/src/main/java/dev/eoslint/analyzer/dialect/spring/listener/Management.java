package dev.eoslint.analyzer.dialect.spring.listener;

import dev.eoslint.analyzer.engine.typestate.Typestate;

/** Whether a container factory, or the container properties in it, can have got a manager. */
enum Management implements Typestate {
  /** All that was done to it is seen, and nothing of it set a transaction manager. */
  NONE {
    @Override
    public Typestate afterUnseenUse() {
      return PERHAPS;
    }
  },
  /** It has one, or code out of view may have set one. */
  PERHAPS
}

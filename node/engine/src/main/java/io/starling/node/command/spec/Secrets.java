package io.starling.node.command.spec;

/** Which arguments may be credentials, and are hidden from SLOWLOG and MONITOR. */
public enum Secrets {
  NONE,
  ALL,
  /** All arguments of a subcommand. */
  AFTER_SUBCOMMAND,
  /** All arguments of a subcommand but the first. They are another command, which may be AUTH. */
  AFTER_FIRST_ARGUMENT,
  /** All but the protocol version, the option names and the name after SETNAME. */
  HELLO_OPTIONS,
  /** All after the first parameter whose name suggests a secret. */
  PARAMETER_VALUES
}

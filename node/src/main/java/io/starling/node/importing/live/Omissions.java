package io.starling.node.importing.live;

import java.io.IOException;

/** Is told what cannot be imported, and throws if the import is not to go on without it. */
interface Omissions {
  void add(String what) throws IOException;
}

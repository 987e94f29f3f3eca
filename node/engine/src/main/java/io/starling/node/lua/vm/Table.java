package io.starling.node.lua.vm;

import java.util.Arrays;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.luaj.vm2.LuaInteger;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;

/**
 * The only kind of table that a script meets. LuaJ's own cannot be metered or frozen, and turns a
 * numeric string into a number when it replaces one.
 */
public final class Table extends LuaValue {
  private static final int OVERHEAD_BYTES = 56;

  /** A reference and a boxed number. */
  static final int ELEMENT_BYTES = 24;

  private final Machine machine;
  private final int serial;

  /** The values from key 1 on. If the last is not nil, the next key is not among the fields. */
  private LuaValue[] elements = NOVALS;

  private @Nullable Fields fields;
  private @Nullable Table metatable;
  private boolean frozen;

  /** The latest measurement that has counted it. */
  private int mark;

  Table(Machine machine, int serial) {
    this.machine = machine;
    this.serial = serial;
    machine.budget().allocate(OVERHEAD_BYTES);
  }

  /** Stands in for an address. */
  public int serial() {
    return serial;
  }

  /** Whether it did not have this mark yet. */
  boolean mark(int measurement) {
    boolean first = mark != measurement;
    mark = measurement;
    return first;
  }

  void addContentTo(LiveMemory live) {
    live.addBytes(OVERHEAD_BYTES + (long) ELEMENT_BYTES * elements.length);
    live.add(elements);
    live.add(metatable);
    if (fields != null) {
      fields.addContentTo(live);
    }
  }

  @Override
  public int type() {
    return TTABLE;
  }

  @Override
  public String typename() {
    return "table";
  }

  /** Refuses all later changes by scripts. */
  public Table freeze() {
    frozen = true;
    return this;
  }

  boolean isFrozen() {
    return frozen;
  }

  /** Sets a field for the host, even if the table is frozen. */
  public Table define(LuaString name, LuaValue value) {
    fields().put(name, value);
    return this;
  }

  public Table define(String name, LuaValue value) {
    return define(Strings.of(name), value);
  }

  public void function(String name, Builtin.Body body) {
    define(name, new Builtin(machine, body));
  }

  @Override
  public @Nullable Table getmetatable() {
    return metatable;
  }

  @Override
  public Table setmetatable(LuaValue tableOrNil) {
    checkWritable();
    metatable = tableOrNil instanceof Table table ? table : null;
    return this;
  }

  @Override
  public LuaValue get(LuaValue key) {
    LuaValue value = rawget(key);
    return metatable != null && value.isnil() ? machine.operators().index(this, key) : value;
  }

  @Override
  public void set(LuaValue key, LuaValue value) {
    if (metatable == null && !frozen) {
      rawset(key, value);
    } else {
      machine.operators().assign(this, key, value);
    }
  }

  @Override
  public LuaValue rawget(int key) {
    return isElement(key) ? elements[key - 1] : rawget(valueOf(key));
  }

  @Override
  public LuaValue rawget(LuaValue key) {
    if (key instanceof LuaInteger index && isElement(index.v)) {
      return elements[index.v - 1];
    }
    return fields == null ? NIL : fields.get(key);
  }

  @Override
  public void rawset(int key, LuaValue value) {
    checkWritable();
    if (key == elements.length + 1 && isFull() && !value.isnil()) {
      grow();
    }
    if (isElement(key)) {
      elements[key - 1] = value;
      absorbFields();
    } else {
      fields().put(valueOf(key), value);
    }
  }

  @Override
  public void rawset(LuaValue key, LuaValue value) {
    if (key instanceof LuaInteger index) {
      rawset(index.v, value);
      return;
    }
    checkWritable();
    if (!key.isvalidkey()) {
      throw machine.error("table index is " + (key.isnil() ? "nil" : "NaN"));
    }
    fields().put(key, value);
  }

  @Override
  public void presize(int capacity) {
    int old = elements.length;
    if (capacity <= old) {
      return;
    }
    machine.budget().allocate((long) (capacity - old) * ELEMENT_BYTES);
    machine.budget().scan(old);
    elements = Arrays.copyOf(elements, capacity);
    Arrays.fill(elements, old, capacity, NIL);
    for (int key = old + 1; fields != null && key <= capacity; key++) {
      machine.budget().visit(key);
      elements[key - 1] = fields.get(valueOf(key));
      fields.put(valueOf(key), NIL);
    }
  }

  @Override
  public LuaValue len() {
    return valueOf(length());
  }

  /** An index whose value is not nil, and is followed by nil. */
  @Override
  public int length() {
    if (isFull()) {
      return elements.length;
    }
    machine.budget().step(2);
    int present = 0;
    int absent = elements.length;
    while (absent - present > 1) {
      int middle = (present + absent) >>> 1;
      if (elements[middle - 1].isnil()) {
        absent = middle;
      } else {
        present = middle;
      }
    }
    return present;
  }

  @Override
  public Varargs next(LuaValue key) {
    if (key.isnil() || (key instanceof LuaInteger index && isElement(index.v))) {
      for (int at = key.toint(); at < elements.length; at++) {
        machine.budget().step(1);
        if (!elements[at].isnil()) {
          return varargsOf(valueOf(at + 1), elements[at]);
        }
      }
      return fields == null ? NIL : fields.from(0);
    }
    int position = fields().find(key);
    if (position < 0) {
      throw machine.raise("invalid key to 'next'");
    }
    return fields().from(position + 1);
  }

  /** Visits all keys and values. */
  public void forEach(BiConsumer<LuaValue, LuaValue> visitor) {
    for (Varargs pair = next(NIL); !pair.arg1().isnil(); pair = next(pair.arg1())) {
      machine.budget().step(1);
      visitor.accept(pair.arg1(), pair.arg(2));
    }
  }

  @Override
  public boolean eq_b(LuaValue other) {
    return raweq(other) || (metatable != null && machine.operators().equalByHandler(this, other));
  }

  private boolean isElement(int key) {
    return key > 0 && key <= elements.length;
  }

  private boolean isFull() {
    return elements.length == 0 || !elements[elements.length - 1].isnil();
  }

  private void absorbFields() {
    while (fields != null && isFull() && !fields.get(valueOf(elements.length + 1)).isnil()) {
      grow();
    }
  }

  private void grow() {
    presize(Math.max(1, Integer.highestOneBit(elements.length) * 2));
  }

  private Fields fields() {
    if (fields == null) {
      fields = new Fields(machine.budget());
    }
    return fields;
  }

  private void checkWritable() {
    if (frozen) {
      throw machine.raise(Operators.READ_ONLY);
    }
  }
}

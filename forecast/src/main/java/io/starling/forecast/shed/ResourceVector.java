package io.starling.forecast.shed;

/**
 * An amount of every resource, in absolute units: a load, or a capacity.
 *
 * @param cpu cores
 * @param memory bytes
 * @param disk bytes
 * @param network bytes a second
 * @param presence weight of copies and primary roles, see {@link Resource#PRESENCE}
 * @param ahead what it will be
 */
public record ResourceVector(
    double cpu, double memory, double disk, double network, double presence, Prospect ahead) {
  public static final ResourceVector ZERO = new ResourceVector(0, 0, 0, 0, 0);

  public ResourceVector {
    requireFinite("cpu", cpu);
    requireFinite("memory", memory);
    requireFinite("disk", disk);
    requireFinite("network", network);
    requireFinite("presence", presence);
  }

  /** An amount that stays as it is, as far as anybody knows. */
  public ResourceVector(double cpu, double memory, double disk, double network, double presence) {
    this(cpu, memory, disk, network, presence, Prospect.NONE);
  }

  /** How much of a resource. */
  public double get(Resource resource) {
    return switch (resource) {
      case CPU -> cpu;
      case MEMORY -> memory;
      case DISK -> disk;
      case NETWORK -> network;
      case PRESENCE -> presence;
    };
  }

  /** Cores at a moment ahead, from 1; 0 is now. */
  public double cpuAt(int moment) {
    return moment == 0 || moment > ahead.moments() ? cpu : ahead.cpu(moment);
  }

  /** Bytes a second at a moment ahead, from 1; 0 is now. */
  public double networkAt(int moment) {
    return moment == 0 || moment > ahead.moments() ? network : ahead.network(moment);
  }

  /** The same now, with something else to come. */
  public ResourceVector withAhead(Prospect foreseen) {
    return new ResourceVector(cpu, memory, disk, network, presence, foreseen);
  }

  public ResourceVector plus(ResourceVector other) {
    return plus(other, 1);
  }

  public ResourceVector minus(ResourceVector other) {
    return plus(other, -1);
  }

  public ResourceVector times(double factor) {
    return ZERO.plus(this, factor);
  }

  private ResourceVector plus(ResourceVector other, double factor) {
    return new ResourceVector(
        cpu + factor * other.cpu,
        memory + factor * other.memory,
        disk + factor * other.disk,
        network + factor * other.network,
        presence + factor * other.presence,
        Prospect.sum(this, factor, other));
  }

  /** All together. */
  public static ResourceVector sum(Iterable<ResourceVector> all) {
    double cpu = 0;
    double memory = 0;
    double disk = 0;
    double network = 0;
    double presence = 0;
    for (ResourceVector each : all) {
      cpu += each.cpu;
      memory += each.memory;
      disk += each.disk;
      network += each.network;
      presence += each.presence;
    }
    return new ResourceVector(cpu, memory, disk, network, presence, Prospect.sum(all));
  }

  private static void requireFinite(String name, double value) {
    if (!Double.isFinite(value)) {
      throw new IllegalArgumentException(name + " must be finite, not " + value);
    }
  }
}

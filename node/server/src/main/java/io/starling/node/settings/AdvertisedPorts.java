package io.starling.node.settings;

/**
 * The ports that peers, clients and commands are told to use; behind NAT, not the listening ports.
 */
public record AdvertisedPorts(int port, int clusterPort, int peerPort, int adminPort) {}

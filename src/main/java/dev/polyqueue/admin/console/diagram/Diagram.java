package dev.polyqueue.admin.console.diagram;

import java.util.List;

/**
 * The nodes and edges of a diagram.
 *
 * @param total how many nodes there would be without a limit
 */
record Diagram(List<DiagramNode> nodes, List<DiagramEdge> edges, int total) {}

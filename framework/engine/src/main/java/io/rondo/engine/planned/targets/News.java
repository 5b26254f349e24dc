package io.rondo.engine.planned.targets;

import java.util.List;

/**
 * What is new in an incremental input, for people.
 *
 * @param position the path of its position
 * @param reserved whether a run holds that position, and may still move it
 * @param any whether there is something to read
 * @param summary a clause
 * @param files the URIs of the new files; none for a source
 */
public record News(String input, String position, boolean reserved, boolean any, String summary, List<String> files) {}

package io.rondo.engine.planned.position;

import java.util.List;

/**
 * The next state of a position.
 *
 * @param uri of the position
 * @param previous the id of the state that it was made from; the move fails if the position has another by then
 * @param changes for people, a sentence each
 */
public record Move(String uri, String previous, Position next, List<String> changes) {}

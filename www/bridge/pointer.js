// Tells a click with a mouse or a finger from one by the keyboard or assistive technology.

/**
 * The keyboard clicks with a count of 0. Assistive technology imitates a mouse, but moves no pointer onto its target.
 * Call this before the page has handled the click.
 * @param {MouseEvent} event
 */
export const isFromPointer = ({ detail, target }) => detail > 0 && target instanceof Element && target.matches(":hover");

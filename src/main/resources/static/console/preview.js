/** @param {Schemas['Effect'][]} effects */
const sentences = (effects) => effects.map(({ text }) => text).join(' ');

/**
 * Turns the server's preview of an action into the words of a question.
 *
 * @param {Schemas['Preview']} preview
 * @param {string} [scope] says which messages the user has chosen
 */
export const wording = ({ question, destinations, left, notes, warnings }, scope = '') => ({
  title: question,
  text: `${scope} ${sentences([...destinations, ...left, ...notes])}`.trim(),
  warning: sentences(warnings),
});

/** The labels of the message states, by the server's names. */
export const STATE_NAMES = {
  visible: 'Visible', inFlight: 'In flight', delayed: 'Delayed', gone: 'No longer in this queue',
};

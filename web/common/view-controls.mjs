/** The ids of the controls that open Messages or Experiments, whose code loads last. */
export const VIEW_CONTROLS = ['diagram', 'explore', 'question'];

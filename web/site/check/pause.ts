// Keeps a long job from blocking the page.

import { nextTask } from '../../common/next-task';

const SLICE_MS = 20;

let sliceStart = 0;

/** Lets the page respond if the job has run for a while. */
export async function pause(): Promise<void> {
  if (performance.now() - sliceStart < SLICE_MS) return;
  await startSlice();
}

export async function startSlice(): Promise<void> {
  await nextTask();
  sliceStart = performance.now();
}

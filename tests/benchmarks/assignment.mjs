// How long a class takes to grade, and the longest time for which the page draws no frame meanwhile.
// Usage: tests/benchmarks/assignment.mjs [STUDENTS]

import { launch, serve } from "../e2e/browser.mjs";
import { gradeClass } from "../e2e/grading.mjs";
import { sized } from "./size.mjs";

const STUDENTS = Number(process.argv[2] ?? sized(300, 2));

const server = await serve();
const browser = await launch();
const { seconds, median, longest, updates } = await gradeClass(browser, server.address, STUDENTS);
console.log(`${STUDENTS} students with 10 problems each: ${seconds.toFixed(1)} s, ${updates} progress updates`);
console.log(`Time between frames: median ${Math.round(median)} ms, longest ${Math.round(longest)} ms`);
await browser.close();
await server.close();

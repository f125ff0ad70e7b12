/** The worker's code for lessons, which is loaded with the first lesson. */
export { markResponses } from '../analysis/lessons/grade.ts';
export { judgeTask } from '../analysis/lessons/judge.ts';
export { planLesson } from '../analysis/lessons/plan.ts';

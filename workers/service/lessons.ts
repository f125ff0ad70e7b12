/** The worker's part of lessons, which is loaded with the first one. */
export { markResponses } from '../analysis/lessons/grade.ts';
export { judgeTask } from '../analysis/lessons/judge.ts';
export { planLesson } from '../analysis/lessons/plan.ts';
export { planSuggestion } from '../analysis/lessons/suggestion.ts';

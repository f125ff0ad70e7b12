/* The model of spin.ts: two-phase commit after Gray and Lamport, "Consensus on Transaction Commit" (2006), appendix A.2.
   A message stays in the network for ever. N, the number of managers, is defined on the command line. */
#define ALL ((1 << N) - 1)

/* Sets of managers, one bit each. */
byte prepared, committed, aborted, voted, heard;
bool commitSent, abortSent;

#define WORKING (!((prepared | committed | aborted) & (1 << _pid)))
#define DECIDING (!commitSent && !abortSent)
#define SAFE assert(!(committed && aborted) && (!commitSent || voted == ALL))

active [N] proctype manager() {
end:
  do
  :: d_step { WORKING -> prepared = prepared | (1 << _pid); voted = voted | (1 << _pid); SAFE }
  :: d_step { WORKING -> aborted = aborted | (1 << _pid); SAFE }
  :: d_step { DECIDING && (voted & ~heard & (1 << _pid)) -> heard = heard | (1 << _pid); SAFE }
  :: d_step {
       commitSent && !(committed & (1 << _pid)) ->
       committed = committed | (1 << _pid); prepared = prepared & ~(1 << _pid); SAFE
     }
  :: d_step {
       abortSent && !(aborted & (1 << _pid)) ->
       aborted = aborted | (1 << _pid); prepared = prepared & ~(1 << _pid); SAFE
     }
  od
}

active proctype coordinator() {
end:
  do
  :: d_step { DECIDING && heard == ALL -> commitSent = true; SAFE }
  :: d_step { DECIDING -> abortSent = true; SAFE }
  od
}

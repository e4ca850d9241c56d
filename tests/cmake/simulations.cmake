# ctest entries that run muster-sim. `./run soak` runs longer simulations.

# Runs each seed in two processes, which must agree on every step. The number of seeds is chosen
# when ctest starts, as in tests/support/case_count.h. Further arguments are passed to muster-sim.
function(muster_simulation name quick_seeds full_seeds)
  string(CONFIGURE [=[
set(seeds @quick_seeds@)
if(DEFINED ENV{MUSTER_TEST_FULL})
  set(seeds @full_seeds@)
endif()
add_test(@name@ "$<TARGET_FILE:muster-sim>" --seeds ${seeds} --twice @ARGN@)
set_tests_properties(@name@ PROPERTIES LABELS slow TIMEOUT 2400 COST 150 PROCESSORS 2)
]=] script @ONLY)
  set(file ${CMAKE_CURRENT_BINARY_DIR}/${name}.cmake)
  file(GENERATE OUTPUT ${file} CONTENT "${script}")
  set_property(DIRECTORY APPEND PROPERTY TEST_INCLUDE_FILES ${file})
endfunction()

# All workloads under all faults.
muster_simulation(simulation.seeds 36 600 --all-features --faults=all --minutes 4 --every-check)
# The rarest coverage marks need the task traffic of default runs, and the full number of seeds.
muster_simulation(simulation.default_seeds 2 "500 --every-mark" --minutes 5)
# Each injected bug has a plan that finds it.
if(MUSTER_PLANTED)
  add_test(NAME simulation.injected_bugs
           COMMAND muster-sim --replay-bugs ${CMAKE_CURRENT_SOURCE_DIR}/simulation/injected)
  set_tests_properties(simulation.injected_bugs PROPERTIES LABELS slow TIMEOUT 1200 COST 150
                                                           PROCESSORS 2)
endif()
# Released pages reach some peers long before the early end of their window does.
muster_simulation(simulation.early_end_seed 1 1 --seed 46120002 --pages 4 --minutes 3 --faults=all)
# A standby's clock is two seconds ahead of the owner's when a delayed message falls due.
muster_simulation(simulation.fast_standby_seed 1 1 --seed 46130031 --pages 4 --minutes 3
                  --faults=all)
# A peer that has stepped aside hears late that the owner is sending.
muster_simulation(simulation.stepped_aside_seed 1 1 --seed 46200004 --pages 4 --minutes 3
                  --faults=all)
# An operator removes a peer that holds the only copy of a task, shortly after it has reconnected.
muster_simulation(simulation.removal_seed 1 1 --seed 771000765 --webhooks 2 --minutes 5 --faults=all)
# An operator keeps trying to remove a joining peer whose set reconciliation outlasts one attempt.
muster_simulation(simulation.slow_removal_seed 1 1 --seed 912281376 --members 3 --minutes 2
                  --faults=all)
# Real LMDB files, with frequent disk and power failures.
muster_simulation(simulation.lmdb_seeds 4 20 --store lmdb --minutes 2 --faults
                  crash,power-loss,all-down,disk-error,disk-full,lying-disk,rollback,wipe)

# A seed must produce the same steps as in the test build, which has a different memory layout.
# Skipped unless that build exists and is of the same commit.
if(MUSTER_SANITIZE STREQUAL "address")
  add_test(NAME simulation.other_build
           COMMAND muster-sim --seeds 4 --minutes 5 --against
                   ${CMAKE_SOURCE_DIR}/build/test/muster-sim)
  set_tests_properties(simulation.other_build PROPERTIES LABELS fast TIMEOUT 600 COST 150
                       SKIP_REGULAR_EXPRESSION "File does not exist|it is of another commit")
endif()

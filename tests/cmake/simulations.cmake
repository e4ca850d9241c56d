# ctest entries that run muster-sim. `./run soak` runs longer simulations.

# The number of seeds is chosen when ctest starts, as in tests/support/case_count.h. With full
# counts, each seed runs in two processes, which must agree on every step. Further arguments are
# passed to muster-sim.
function(muster_simulation name quick_seeds full_seeds)
  string(CONFIGURE [=[
set(seeds @quick_seeds@)
set(timeout 2400)
if(DEFINED ENV{MUSTER_TEST_FULL})
  set(seeds @full_seeds@ --twice)
  set(timeout @full_run_timeout@)
endif()
add_test(@name@ "$<TARGET_FILE:muster-sim>" --seeds ${seeds} @ARGN@)
set_tests_properties(@name@ PROPERTIES LABELS "rest;target:muster-sim" TIMEOUT ${timeout} COST 900
                                       @busy@)
]=] script @ONLY)
  set(file ${CMAKE_CURRENT_BINARY_DIR}/${name}.cmake)
  file(GENERATE OUTPUT ${file} CONTENT "${script}")
  set_property(DIRECTORY APPEND PROPERTY TEST_INCLUDE_FILES ${file})
  muster_index_line(rest "entry(muster-sim ${name})")
endfunction()

# All workloads under all faults. Twelve consecutive seeds have every workload, so the first entry
# shows that each is deterministic.
set(everything --all-features --faults=all --minutes 4)
muster_simulation(simulation.seeds_twice "12 --twice" 12 ${everything})
muster_simulation(simulation.seeds 24 588 --seed 13 ${everything} --every-check)
# The rarest coverage points need the task traffic of default runs, and the full number of seeds.
muster_simulation(simulation.default_seeds 2 "500 --every-coverage-point" --minutes 5)
# Each injected bug has a plan that finds it.
if(MUSTER_PLANTED)
  muster_test(simulation.injected_bugs LABEL rest NEEDS muster-sim PROPERTIES COST 900 ${busy}
              COMMAND $<TARGET_FILE:muster-sim>
                      --replay-bugs ${CMAKE_CURRENT_SOURCE_DIR}/simulation/injected)
endif()
# Paging under all faults. With small counts, it is also in the entries above.
muster_simulation(simulation.paging_seeds 1 100 --seed 101 --pages 4 --minutes 2 --faults=all)
# Real LMDB files, with frequent disk and power failures.
muster_simulation(simulation.lmdb_seeds 4 20 --store lmdb --minutes 2 --faults
                  crash,power-loss,all-down,disk-error,disk-full,lying-disk,rollback,wipe)

# Weeks of ordinary use.
muster_test(simulation.long_seeds LABEL rest NEEDS muster-sim PROPERTIES COST 900 ${busy}
            COMMAND $<TARGET_FILE:muster-sim> --days 7 --seeds 6 --jobs 1)
muster_test(simulation.long_seeds_on_three_peers LABEL rest NEEDS muster-sim
            PROPERTIES COST 900 ${busy}
            COMMAND $<TARGET_FILE:muster-sim> --days 1 --nodes 3 --seed 1 --jobs 1)

# Three peers, which is the usual size of a cluster.
set(three_peers --nodes 3 --minutes 1 --faults partition,crash)
muster_simulation(simulation.three_peers 2 2 ${three_peers})
muster_simulation(simulation.three_peers_paging 1 1 --seed 3 --pages 1 ${three_peers})

# A seed must produce the same steps with other code and another memory layout.
if(MUSTER_TIERS)
  add_custom_target(simulators)
  add_dependencies(simulators muster-sim quick-muster-sim)
  muster_test(simulation.unoptimized_build LABEL rest NEEDS simulators PROPERTIES COST 900 ${busy}
              COMMAND muster-sim --seeds 2 --minutes 1 --against $<TARGET_FILE:quick-muster-sim>)
elseif(MUSTER_SANITIZE STREQUAL "address")  # Skipped without a test build of the same commit.
  muster_test(simulation.other_build LABEL simulator NEEDS muster-sim
              PROPERTIES SKIP_REGULAR_EXPRESSION "File does not exist|it is of another commit"
              COMMAND muster-sim --seeds 4 --minutes 5
                      --against ${CMAKE_SOURCE_DIR}/build/test/muster-sim)
endif()

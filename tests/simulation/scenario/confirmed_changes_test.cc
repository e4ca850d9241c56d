// The checker of scenarios, where a peer writes by itself between two requests.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <sstream>

#include "node/demo/interpreter/session.h"
#include "simulation/scenario/virtual_backend.h"
#include "tests/support/places.h"

namespace {

// After the merge, a peer gives the lead's tasks to one lead. The last request replaces that write.
TEST(ConfirmedChanges, RememberWhatAPeersOwnWriteHasReplaced) {
  simulation::VirtualBackend backend(
      {.start = node::cli::Situation(2), .machines = 2, .begins = simulation::kRunBegins});
  std::ostringstream out;
  node::cli::DemoSession session(backend, 2, node::cli::settings_reader_in(tests::source_dir()),
                                 {.out = out, .is_script = true});
  session.set_up(simulation::kRunBegins).value();
  int number = 0;
  for (const char* line :
       {"apply node/deploy/playbooks.yaml", "partition 1", "1> /ir declare Slow sev 1 @ann",
        "@bob 2> /ir declare Slow sev 1 @bob", "heal", "sleep 1m", "1> /ir lead @dana", "wait"}) {
    backend.confirmed().begin_line(++number, false);
    session.perform(line).value();
  }
  simulation::StoreView view = simulation::view_of(backend.cluster().machine(0).store());
  EXPECT_TRUE(backend.confirmed().check(view));
  for (auto& [key, document] : view.documents)
    std::erase_if(document.leaves,
                  [](const auto& entry) { return entry.first.ends_with("/role"); });
  const auto checked = backend.confirmed().check(view);
  ASSERT_FALSE(checked);
  EXPECT_THAT(checked.error().message, testing::HasSubstr("has vanished"));
}

}  // namespace

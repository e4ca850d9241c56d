// Compares the boards in the fake Slack with the documents of a converged store.
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "node/core/store.h"
#include "simulation/cluster/affected_documents.h"
#include "simulation/core/coverage.h"
#include "simulation/plan/plan.h"
#include "slack/fake/web_api.h"

namespace simulation {

struct ExpectedBoards {
  std::size_t peers = 0;  // The size of the cluster, or 0 if some peers are gone.
  // If set, only these channels are checked, and each may have an extra board besides the correct
  // one. The peer that posted the extra board may be gone without having replicated that fact. If
  // absent, every channel must have exactly one board.
  std::optional<std::set<std::string, std::less<>>> channels;
  // Set if operators add and remove peers. A board states the size of the cluster at the time that
  // it shows, and is not drawn again only because that size has changed.
  std::size_t earlier_peers_max = 0;
};

// Returns the id in a message's metadata, or "" if it has none.
[[nodiscard]] std::string post_id(std::string_view metadata);
[[nodiscard]] bool is_board(const slack::fake::ChannelMessage& message);

// Returns the channels that get commands after healing, if the plan stops some nodes permanently.
[[nodiscard]] std::set<std::string, std::less<>> channels_after_loss(const Plan& plan);

// Describes the first board that differs from its document, or returns "". Excuses the channels of
// the `affected` documents. REQUIRES no open transaction.
[[nodiscard]] std::string wrong_board(const slack::fake::SlackWebApi& slack, node::Store& store,
                                      const ExpectedBoards& wanted,
                                      const AffectedDocuments& affected, Coverage& coverage);

// Returns the id of the block that holds the button with `value` on the channel's board, or "".
[[nodiscard]] std::string block_id_of_button(const slack::fake::SlackWebApi& slack,
                                             std::string_view channel, std::string_view value);
// Counts the messages in the channel that only `user` sees.
[[nodiscard]] std::size_t ephemeral_count(const slack::fake::SlackWebApi& slack,
                                          std::string_view channel, std::string_view user);

// Describes a message that was posted twice for one cause, or returns "". Excuses it if the record
// of the first post may be among the `affected` documents.
[[nodiscard]] std::string posted_twice(const slack::fake::SlackWebApi& slack,
                                       const AffectedDocuments& affected, Coverage& coverage);

}  // namespace simulation

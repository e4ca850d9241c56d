// Boards: what people see in channels, held against what the documents of a converged store say.
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "node/core/store.h"
#include "simulation/plan/plan.h"
#include "slack/fake/web_api.h"

namespace simulation {

struct ExpectedBoards {
  std::size_t peers = 0;  // That a whole cluster has; 0 where it is not whole.
  // These alone, and a second board beside a right one may be left: who posted it may be gone for
  // good, and nobody else have heard of it. Absent: all of them, and one board each.
  std::optional<std::set<std::string, std::less<>>> channels;
  // Set if operators add and remove peers. A board states the size of the cluster at the time that
  // it shows, and is not drawn again only because that size has changed.
  std::size_t earlier_peers_max = 0;
};

// Returns the id in a message's metadata, or "" if it has none.
[[nodiscard]] std::string post_id(std::string_view metadata);

// Where some fall silent for ever: the channels in which people type afterwards.
[[nodiscard]] std::set<std::string, std::less<>> channels_after_loss(const Plan& plan);

// The first channel whose board is not the one that its document asks for, and how; empty where all
// are right. REQUIRES no open transaction.
[[nodiscard]] std::string wrong_board(const slack::fake::SlackWebApi& slack, node::Store& store,
                                      const ExpectedBoards& wanted);

// The id of the block in which the channel's board has a button that says `value`; empty where it
// has none.
[[nodiscard]] std::string block_id_of_button(const slack::fake::SlackWebApi& slack,
                                             std::string_view channel, std::string_view value);
// How many messages of the channel only this person sees.
[[nodiscard]] std::size_t ephemeral_count(const slack::fake::SlackWebApi& slack,
                                          std::string_view channel, std::string_view user);

// A message that was posted twice for one cause; empty where none was.
[[nodiscard]] std::string posted_twice(const slack::fake::SlackWebApi& slack);

}  // namespace simulation

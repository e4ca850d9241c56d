// The settings of the paging workload, and the request for each of its steps. The title of an
// incident is the name of its group, key or heartbeat.
#pragma once

#include <array>
#include <string>
#include <utility>

#include "simulation/operators/admin_client.h"

namespace simulation {

// The workload's policy notifies one person in each step, and each person has these contacts.
inline constexpr Duration kPagingStepWait = 12s;
inline constexpr std::array<const char*, 2> kPagedPeople{"U1", "U2"};
inline constexpr std::array<std::pair<const char*, Duration>, 2> kPagedContacts{
    {{"first", 0s}, {"later", 4s}}};

[[nodiscard]] AdminClient::Question paging_settings_request(const Plan& plan);

// `window` is the id of the window that a kEnd step ends.
[[nodiscard]] AdminClient::Question paging_request(const Plan& plan, const PagingStep& step,
                                                   const std::string& window);

}  // namespace simulation

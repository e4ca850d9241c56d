// Checks of the persona data that nodes store. Each finding is empty if nothing is wrong.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "simulation/check/persona_listing.h"
#include "simulation/cluster/store_view.h"
#include "simulation/disk/disk.h"

namespace simulation {

// Finds one of `tokens` in the raw contents of a disk.
[[nodiscard]] std::string token_in_clear(const Disk::Contents& disk,
                                         const std::vector<std::string>& tokens);

// Finds a picture whose bytes are stored although it is neither in a pair nor a saved photo.
[[nodiscard]] std::string unreferenced_picture(const StoreView& view, const PictureLabels& labels);

// Returns the labels of the pictures that have a claim, by hash.
[[nodiscard]] PictureLabels claimed_pictures(const StoreView& view, const PictureLabels& labels);

// Finds a picture that has a claim although its bytes are deleted.
[[nodiscard]] std::string claimed_picture_without_bytes(const StoreView& view,
                                                        const PictureLabels& labels);

// Finds an encrypted token, a pair, a saved photo or a recorded profile.
[[nodiscard]] std::string remaining_user_data(const StoreView& view);

// Returns the ids of the users for whom `node` has changes that none
// of `others` has.
[[nodiscard]] std::set<std::string> unreplicated_persona_data(const Outline& node,
                                                              const std::vector<Outline>& others);

}  // namespace simulation

// Builds an ICC profile for a color space that a file names by the numbers of ITU-T H.273.
#pragma once

#include <libheif/heif.h>

#include <string>

namespace node {

// Returns nothing for sRGB and for unknown primaries. The profile of an HDR color space compresses
// highlights into the range of sRGB.
[[nodiscard]] std::string icc_profile_of(const heif_color_profile_nclx& space);

}  // namespace node

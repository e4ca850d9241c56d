#include "node/picture/heif/color_profile.h"

#include <lcms2.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <memory>

namespace node {
namespace {

// The two HDR curves of ITU-R BT.2100. They map a signal between 0 and 1 to cd/m².

double pq_luminance(double signal) {
  const double root = std::pow(signal, 1 / 78.84375);
  const double ratio = std::max(root - 0.8359375, 0.0) / (18.8515625 - 18.6875 * root);
  return 10'000 * std::pow(ratio, 1 / 0.1593017578125);
}

double hlg_luminance(double signal) {
  const double scene = signal <= 0.5
                           ? signal * signal / 3
                           : (std::exp((signal - 0.55991073) / 0.17883277) + 0.28466892) / 12;
  return 1'000 * std::pow(scene, 1.2);
}

// Keeps shadows and midtones, and approaches 1 smoothly above them.
double compress_highlights(double luminance) {
  constexpr double kReferenceWhite = 203;  // ITU-R BT.2408.
  const double light = luminance / kReferenceWhite;
  return light <= 0.5 ? light : 1 - 0.25 / light;
}

// Like browsers, this treats the curves of SDR video as that of sRGB.
double linear_light(heif_transfer_characteristics transfer, double signal) {
  switch (transfer) {
    case heif_transfer_characteristic_ITU_R_BT_2100_0_PQ:
      return compress_highlights(pq_luminance(signal));
    case heif_transfer_characteristic_ITU_R_BT_2100_0_HLG:
      return compress_highlights(hlg_luminance(signal));
    case heif_transfer_characteristic_linear:
      return signal;
    default:
      return signal <= 0.04045 ? signal / 12.92 : std::pow((signal + 0.055) / 1.055, 2.4);
  }
}

bool is_srgb(const heif_color_profile_nclx& space) {
  return space.color_primaries == heif_color_primaries_ITU_R_BT_709_5 &&
         linear_light(space.transfer_characteristics, 0.5) ==
             linear_light(heif_transfer_characteristic_IEC_61966_2_1, 0.5);
}

}  // namespace

std::string icc_profile_of(const heif_color_profile_nclx& space) {
  if (space.color_primaries == heif_color_primaries_unspecified || is_srgb(space)) return {};
  std::array<cmsUInt16Number, 256> table{};  // One entry for each 8-bit level.
  for (std::size_t level = 0; level < table.size(); ++level) {
    const double light =
        linear_light(space.transfer_characteristics, static_cast<double>(level) / 255);
    table[level] = static_cast<cmsUInt16Number>(std::lround(65'535 * light));
  }
  const std::unique_ptr<cmsToneCurve, decltype(&cmsFreeToneCurve)> curve(
      cmsBuildTabulatedToneCurve16(nullptr, table.size(), table.data()), &cmsFreeToneCurve);
  if (curve == nullptr || space.color_primary_white_y <= 0) return {};
  const std::array curves{curve.get(), curve.get(), curve.get()};
  const cmsCIExyY white{space.color_primary_white_x, space.color_primary_white_y, 1};
  const cmsCIExyYTRIPLE primaries{{space.color_primary_red_x, space.color_primary_red_y, 1},
                                  {space.color_primary_green_x, space.color_primary_green_y, 1},
                                  {space.color_primary_blue_x, space.color_primary_blue_y, 1}};
  const std::unique_ptr<void, decltype(&cmsCloseProfile)> profile(
      cmsCreateRGBProfile(&white, &primaries, curves.data()), &cmsCloseProfile);
  cmsUInt32Number size = 0;
  if (profile == nullptr || cmsSaveProfileToMem(profile.get(), nullptr, &size) == 0) return {};
  std::string bytes(size, '\0');
  return cmsSaveProfileToMem(profile.get(), bytes.data(), &size) != 0 ? bytes : "";
}

}  // namespace node

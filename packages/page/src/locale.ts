// Chromium reports the invalid language tag `en-US@posix` under the C locale. uPlot passes it to Intl on load, which
// throws, so this module must be imported before uPlot.
try {
  Intl.getCanonicalLocales(navigator.language)
} catch {
  Object.defineProperty(navigator, 'language', { value: 'en' })
}
